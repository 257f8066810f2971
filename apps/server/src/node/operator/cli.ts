#!/usr/bin/env node
import '../../common/no-debugger';
import { program, run } from './program';

void run(program(), process.argv.slice(2));
