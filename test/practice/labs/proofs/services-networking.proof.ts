// Verifies the labs in the services-networking domain.
import { proveDomain } from '../proof.ts';

proveDomain('services-networking');
