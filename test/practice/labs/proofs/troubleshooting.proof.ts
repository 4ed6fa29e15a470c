// Verifies the labs in the troubleshooting domain.
import { proveDomain } from '../proof.ts';

proveDomain('troubleshooting');
