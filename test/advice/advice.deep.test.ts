// @module-tag deep
import { QUICK_COMMANDS, testStoredAdvice } from "./adviceCases.js";

testStoredAdvice((command) => !QUICK_COMMANDS.includes(command));
