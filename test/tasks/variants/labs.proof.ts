import { proveLaterVariants } from '../index.ts';

proveLaterVariants('lab');
