/** Headers of a stranger's file that is named by its hash: no browser shows or runs it, and any page may read it. */
export const FILE_HEADERS = {
  "content-type": "application/octet-stream",
  "content-disposition": "attachment",
  "x-content-type-options": "nosniff",
  "content-security-policy": "sandbox; default-src 'none'; frame-ancestors 'none'",
  "cache-control": "public, max-age=31536000, immutable",
  "access-control-allow-origin": "*",
} as const;
