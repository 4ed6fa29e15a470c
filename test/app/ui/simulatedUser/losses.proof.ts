// The fixed seeds of the simulated user. `npm run explore -- --property simulated-user` tries others.
// @module-tag nightly
import { defineCase } from '../../../explore/define.ts';
import { simulatedUser } from './losses.property.ts';

for (const state of ['first-exam', 'failed-test', 'finished-day']) defineCase(simulatedUser, state, 1);
