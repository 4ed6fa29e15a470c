import { proveGroup } from '../index.ts';

proveGroup('cluster-architecture');
