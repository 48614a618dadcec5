import pinned from "./3.0.0/contracts.json";

/** The Keccak-256 hash of the creation code of each contract that 3.0.0 deploys, by its source file. */
export const CREATION_CODE: Readonly<Record<string, string>> = pinned.creationCode;

/** The first 16 digits of the SHA-256 hash of each frozen source file, by the name that the compiler uses for it. */
export const FROZEN_SOURCES: Readonly<Record<string, string>> = pinned.sources;
