import { proveGroup } from '../index.ts';

proveGroup('gen-workloads');
