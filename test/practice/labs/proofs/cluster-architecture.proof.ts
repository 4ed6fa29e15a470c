// Verifies the labs in the cluster-architecture domain.
import { proveDomain } from '../proof.ts';

proveDomain('cluster-architecture');
