/** Formats Unix seconds as an ISO date. */
export const isoTime = (seconds: bigint): string => `${new Date(Number(seconds) * 1_000).toISOString().slice(0, 19)}Z`;
