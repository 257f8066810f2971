"""A FastAPI service that reads greeting.json at startup."""

import asyncio
import random
from pathlib import Path

from fastapi import FastAPI, HTTPException
from prometheus_fastapi_instrumentator import Instrumentator
from pydantic import BaseModel, Field


class Greeting(BaseModel):
    text: str
    delay_ms: int = Field(0, alias="delayMs")
    fail_percent: int = Field(0, alias="failPercent")


greeting = Greeting.model_validate_json(Path("greeting.json").read_bytes())
app = FastAPI()
Instrumentator().instrument(app).expose(app)


@app.get("/")
async def greet() -> str:
    await asyncio.sleep(greeting.delay_ms / 1000)
    if random.randrange(100) < greeting.fail_percent:
        raise HTTPException(500)
    return greeting.text


@app.get("/health")
async def health() -> str:
    return "OK"
