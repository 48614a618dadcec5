// Units of time. The first three are seconds as a contract counts them, and the others are for JavaScript's numbers.

export const MINUTE = 60n;
export const HOUR = 3_600n;
export const DAY = 86_400n;

export const MINUTE_SECONDS = 60;
export const DAY_SECONDS = 86_400;

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;
