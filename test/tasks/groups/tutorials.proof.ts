import { proveGroup } from '../index.ts';

proveGroup('tutorials');
