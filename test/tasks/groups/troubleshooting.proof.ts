import { proveGroup } from '../index.ts';

proveGroup('troubleshooting');
