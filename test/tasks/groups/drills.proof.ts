import { proveGroup } from '../index.ts';

proveGroup('drills');
