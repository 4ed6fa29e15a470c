// Verifies the labs in the storage domain.
import { proveDomain } from '../proof.ts';

proveDomain('storage');
