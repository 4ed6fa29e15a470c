// The fixed seeds of the simulated user. `npm run explore -- --property simulated-user` tries others.
import { defineCase } from '../../../explore/define.ts';
import { simulatedUser } from './losses.property.ts';

defineCase(simulatedUser, 'first-exam', 1);
for (const state of ['failed-test', 'finished-day']) defineCase(simulatedUser, state, 1, ['nightly']);
