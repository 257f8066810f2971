"""The config and the work that all services share."""

import random
import time

from pydantic import BaseModel, Field

from config_guardian import connect


class Greeting(BaseModel, frozen=True):
    text: str
    delay_ms: int = Field(alias="delayMs")
    fail_percent: int = Field(alias="failPercent")

    def result(self) -> str:
        if random.randrange(100) < self.fail_percent:
            raise RuntimeError("The config asks for this failure.")
        return self.text


config = connect(wait=60)
greeting = config.bind("greeting", Greeting.model_validate)


def greet() -> str:
    current = greeting.get()
    time.sleep(current.delay_ms / 1000)
    return current.result()
