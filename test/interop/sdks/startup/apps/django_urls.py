from django.conf import settings
from django.contrib import admin
from django.contrib.auth.models import User
from django.http import HttpRequest, HttpResponse
from django.urls import path


def greet(request: HttpRequest) -> HttpResponse:
    return HttpResponse(f"{settings.GREETING}, {User.objects.count()} users")


urlpatterns = [path("admin/", admin.site.urls), path("", greet)]
