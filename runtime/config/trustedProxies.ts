import * as z from "zod";

const WANTED = "expected IP addresses or CIDR ranges, such as 172.16.0.0/12";

/** Schema of the reverse proxies whose `X-Forwarded-For` is trusted. */
export const trustedProxies = z
  .array(
    z
      .union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()], WANTED)
      .refine(
        (range) => !range.endsWith("/0"),
        "a /0 range would let any client spoof its IP address. Use a narrower range.",
      ),
  )
  .default([]);
