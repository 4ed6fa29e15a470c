import { proveGroup } from '../index.ts';

proveGroup('gen-storage');
