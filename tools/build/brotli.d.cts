/** Writes the missing Brotli versions of the built web app's text files. This takes about as long as the build itself. */
export function addBrotli(folder: string): Promise<void>;
