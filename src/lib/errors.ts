// Narrows caught values, which TypeScript types as unknown.

export const toError = (thrown: unknown): Error => (thrown instanceof Error ? thrown : new Error(String(thrown)));

export const errorMessage = (thrown: unknown): string => toError(thrown).message;
