import { proveGroup } from '../index.ts';

proveGroup('gen-network-policy');
