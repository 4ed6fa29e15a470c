import { proveGroup } from '../index.ts';

proveGroup('storage');
