import { proveGroup } from '../index.ts';

proveGroup('services-networking');
