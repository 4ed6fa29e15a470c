// Verifies the labs in the workloads-scheduling domain.
import { proveDomain } from '../proof.ts';

proveDomain('workloads-scheduling');
