from functools import cache

import psycopg
from fastapi import FastAPI
from fastapi.middleware.trustedhost import TrustedHostMiddleware
from pydantic_settings import BaseSettings


class Settings(BaseSettings, extra="ignore"):
    GREETING: str
    ALLOWED_HOSTS: str
    DB_HOST: str
    DB_PASSWORD: str


settings = Settings()
app = FastAPI()
app.add_middleware(TrustedHostMiddleware, allowed_hosts=settings.ALLOWED_HOSTS.split(","))


@cache
def open_database() -> psycopg.Connection:
    return psycopg.connect(
        host=settings.DB_HOST, dbname="shop", user="shop", password=settings.DB_PASSWORD, autocommit=True
    )


@app.get("/health")
def check_health() -> str:
    return "ok"


@app.get("/")
def greet() -> str:
    [(count,)] = open_database().execute("SELECT count(*) FROM auth_user")
    return f"{settings.GREETING}, {count} users"
