from celery import Celery
from greeter import config, greet

app = Celery()
app.task(name="greet")(greet)
config.track_celery()
