import asyncio

from fastapi import FastAPI
from greeter import config, greeting

app = FastAPI()
app.add_middleware(config.asgi)


@app.get("/")
async def greet() -> str:
    current = greeting.get()
    await asyncio.sleep(current.delay_ms / 1000)
    return current.result()
