import { proveGroup } from '../index.ts';

proveGroup('workloads-scheduling');
