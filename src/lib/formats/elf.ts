// The format of simulated executables: this header, followed by the name of the simulated program.

export const elfHeader = '\x7fELF\x02\x01\x01\0';
