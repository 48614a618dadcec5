/** Headers of a stranger's file that is named by its hash: no browser shows or runs it, and any page may read it. */
export const FILE_HEADERS = {
  "content-type": "application/octet-stream",
  "content-disposition": "attachment",
  "x-content-type-options": "nosniff",
  "content-security-policy": "sandbox; default-src 'none'; frame-ancestors 'none'",
  "cache-control": "public, max-age=31536000, immutable",
  "access-control-allow-origin": "*",
} as const;

/** Headers of a host's other answers, errors too. Any page may read them and upload: nothing needs a login. */
export const FILE_SERVER_HEADERS = {
  "x-content-type-options": "nosniff",
  "content-security-policy": FILE_HEADERS["content-security-policy"],
  "cache-control": "no-store",
  "access-control-allow-origin": "*",
  "access-control-allow-methods": "GET, PUT",
  "access-control-allow-headers": "content-type, range",
} as const;
