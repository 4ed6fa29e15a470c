import { proveGroup } from '../index.ts';

proveGroup('faults');
