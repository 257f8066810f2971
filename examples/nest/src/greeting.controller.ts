import { type ConfigHandle, InjectConfig } from '@config-guardian/nestjs';
import { Controller, Get } from '@nestjs/common';

@Controller()
export class GreetingController {
  constructor(@InjectConfig('greeting') private readonly greeting: ConfigHandle<{ text: string }>) {}

  @Get()
  greet(): string {
    // The value is in memory and always up to date, so read it on every request.
    return `${this.greeting.value.text}\n`;
  }
}
