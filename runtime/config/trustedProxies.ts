import * as z from "zod";

const WANTED = "give IP addresses, or ranges such as 172.16.0.0/12";

/** Schema of the reverse proxies whose `X-Forwarded-For` is trusted. */
export const trustedProxies = z
  .array(
    z
      .union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()], WANTED)
      .refine((range) => !range.endsWith("/0"), "give a narrower range: every client could choose its address"),
  )
  .default([]);
