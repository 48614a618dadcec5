import type { CodeFingerprint } from "./codeFingerprint";

/**
 * The runtime code of each contract that this release can serve, by the contract's name in the deployment file. These
 * contracts are frozen, so an entry never changes. Games are not listed, because a game registry accepts any rules.
 */
export const SERVED_CODE: Readonly<Record<string, CodeFingerprint>> = {
  AccessManager: {
    hash: "0x8da32eb4f68b85b7eaa0315e4d3b8e332b59a70e423412d8c13860c0ce919f1d",
    immutables: [],
  },
  Gateway: {
    hash: "0x018fbfe766a42660887638044b07d58015c169ab95695768c7071a15e0fde1bd",
    immutables: [1021, 1072, 1553, 2895, 15362, 15995, 16035, 18802, 18873],
  },
  EcosystemVault: {
    hash: "0x1a7c08da34eac4981ea27d8f0e293bffb08e37c6738fd6e595cd943beea92cf5",
    immutables: [],
  },
  AirdropVault: {
    hash: "0x1a7c08da34eac4981ea27d8f0e293bffb08e37c6738fd6e595cd943beea92cf5",
    immutables: [],
  },
  ContributorsVesting: {
    hash: "0x63d94f0ba444300f9bec32bb6dd67d04a8c5fc7729564d94e991affae1b84142",
    immutables: [306, 366, 671, 1338, 1374, 1536, 2025, 2123, 2166],
  },
  AdvisorsVesting: {
    hash: "0x63d94f0ba444300f9bec32bb6dd67d04a8c5fc7729564d94e991affae1b84142",
    immutables: [306, 366, 671, 1338, 1374, 1536, 2025, 2123, 2166],
  },
  InvestorsVesting: {
    hash: "0x63d94f0ba444300f9bec32bb6dd67d04a8c5fc7729564d94e991affae1b84142",
    immutables: [306, 366, 671, 1338, 1374, 1536, 2025, 2123, 2166],
  },
  COSToken: {
    hash: "0xdd7ccbca6af35dc5597c3aae0c215e0fcb9d4aa53000eff3bae9d9cdee0da2fc",
    immutables: [1623, 1665, 1707, 1788, 1828, 1915, 1958],
  },
  EcosystemVesting: {
    hash: "0x63d94f0ba444300f9bec32bb6dd67d04a8c5fc7729564d94e991affae1b84142",
    immutables: [306, 366, 671, 1338, 1374, 1536, 2025, 2123, 2166],
  },
  AirdropVesting: {
    hash: "0x63d94f0ba444300f9bec32bb6dd67d04a8c5fc7729564d94e991affae1b84142",
    immutables: [306, 366, 671, 1338, 1374, 1536, 2025, 2123, 2166],
  },
  MerkleAirdrop: {
    hash: "0x363eaa8286ade9ccab4c956b2772eb70a74905cf5b5a595ff40a6d3f330d6bf6",
    immutables: [296, 380, 1842, 1876, 3015, 3135, 3169, 3242, 3592, 3635, 4674, 5689, 5731, 5773, 5854, 5894],
  },
  COSStaking: {
    hash: "0x374565f4ffa6d19a01673b72eeac9fda99100453838da5387e023be2dc2c810b",
    immutables: [
      1219, 1550, 1589, 1865, 1928, 2666, 2832, 2963, 3048, 3889, 4239, 4421, 4512, 4588, 4716, 4789, 5332, 5366, 6713,
      7070, 9667, 9710, 10770, 14195, 14237, 14279, 14360, 14400,
    ],
  },
  Delegation: {
    hash: "0xdc8fd1d1025f5383639857d415f205efa9284f0753504d97e47527fef455ed53",
    immutables: [
      1015, 1152, 1696, 1945, 2550, 3241, 4020, 4550, 5190, 5381, 6154, 6245, 7109, 7143, 7737, 12835, 12955, 13018,
      14865,
    ],
  },
  ReleaseSchedule: {
    hash: "0xfb9c25a1175ac6e203ab6a589bc7b0dbd1a0a42791ab843297c21c2e2fbc962e",
    immutables: [333, 482, 562, 655, 796, 1111, 1213, 1975, 2017, 3127, 3277, 3405, 3576],
  },
  NodeStaking: {
    hash: "0xa73dc83159d680e84a602d9ea09c165235db0d9b0d9360f19fb6fa842fa8efc4",
    immutables: [
      1070, 1367, 1538, 1767, 2311, 2630, 2779, 2830, 3005, 3056, 4054, 4767, 4858, 4934, 5062, 5135, 5612, 5646, 5710,
      5748, 8011, 9528, 9569, 9706, 9760, 10044, 10161, 10216, 10291, 12057, 12102,
    ],
  },
  ValidatorRegistry: {
    hash: "0xbf5f11f59b14775c5b436f972ad28d844346a4e72acdc137781bee74b1735e28",
    immutables: [
      1067, 1187, 1226, 1427, 1611, 1868, 1932, 2017, 2332, 3029, 4472, 4510, 5201, 5813, 5916, 6505, 6671, 7016, 7162,
      7300, 7498, 7587, 8509, 9237, 9589, 10038, 10879, 12356, 12399, 12707, 13214, 14187, 14491, 14706, 15086, 15269,
      15385, 15849, 15891, 15933, 16014, 16054,
    ],
  },
  Slashing: {
    hash: "0xa1293ebc21005934290032b3a9db8fafebc9564e5fd53038d7510dbeb22b43f6",
    immutables: [168, 275, 409, 470, 782, 928, 961, 1110, 2185, 3119, 3850, 4630, 5197],
  },
  Liveness: {
    hash: "0x101758db9cb7d77ae5ce9e20c17c07069b45838acd505ec5b8e461d0d0508735",
    immutables: [
      386, 454, 517, 556, 625, 962, 1058, 1287, 1320, 1383, 1425, 1611, 2013, 2266, 2442, 2754, 3390, 3447, 3659, 3926,
      3977, 4242, 4969, 5740, 5993, 6226, 7119, 7251, 8116, 9124,
    ],
  },
  RevenueSplitter: {
    hash: "0xcc2cdc0f4d30634026356d14fb1e4f21ee499bcee448dba9d54629014919664f",
    immutables: [864, 1022, 5115, 5153],
  },
  GameRegistry: {
    hash: "0xd9e09d3ec27280246b012fe38df7ced0d19bbfb55b75d1aa5ce6e4c2ae02f334",
    immutables: [],
  },
  GameRevenue: {
    hash: "0x9a9467ab13158014cc2c4ba5c5f8d739bb99448e0e4717f3daa218f782b1154b",
    immutables: [120, 200, 629, 886, 939, 2015],
  },
  GameEngine: {
    hash: "0x57e79546fc483bfe16bd257851c46b9efe8543fb159a780e56133f721fbf0da5",
    immutables: [338, 418, 2309, 2356, 3004, 3177, 5491, 7964],
  },
  GameAssets: {
    hash: "0xf6ad18f6bc2253405b04baa4a1dfe8320ea3553bed07b2058f1755ace339e70f",
    immutables: [798, 9175, 9399, 11216, 11264, 12765, 12807, 12849, 12930, 12970],
  },
  Marketplace: {
    hash: "0xa0d1443270441e8390dfe5c8bdaea8406cd04254015fef43d4ca6448967eaeaa",
    immutables: [386, 630, 745, 1567, 1677, 1759, 3723, 3766, 4706, 5068, 5110, 5152, 5233, 5273, 6819, 7408],
  },
  StateChannels: {
    hash: "0x14d9e67b4dd3f6be1e1bae17e524e0b2da1c281bd3a95fe2820ea55ea602c47a",
    immutables: [407, 9371, 10313, 10361, 14120, 14162, 14204, 14285, 14325],
  },
  SessionExecutor: {
    hash: "0x2cd463cb4c46c4586454fdce888647bd477da19f83daca340da9d52cc24b4a01",
    immutables: [],
  },
  RollupVerifier: {
    hash: "0xc3e9b6885b5004fc7e56c9dd00953989cc55a276608796757ec584a5c98d3f93",
    immutables: [103, 538],
  },
  CalldataSegments: {
    hash: "0x7dc2cddc947d4c59153af9ff4caf847774a78003f0640d67443617316a9d93a7",
    immutables: [],
  },
  BlobSegments: {
    hash: "0x48c5e8eba5ecbb04202521ff2930e3d2661090814c09ffadb00d97377b77cad6",
    immutables: [],
  },
  Rollup: {
    hash: "0xac04e16eb0fac614c6037fe486e148bcf0372f102145a1bd5f2b1cd4043e0629",
    immutables: [
      902, 1176, 1653, 1781, 2158, 3102, 3378, 3422, 3466, 3510, 3554, 3793, 5157, 5193, 6099, 6590, 6935, 7113, 7268,
      7596, 7767, 8135, 8582, 9034, 9146, 10961, 11017, 11060, 11137, 11178, 11309, 12614, 12653, 13579, 13943, 13981,
      14264, 15073, 15116, 15671, 15713, 15755, 15836, 15876, 16463, 16740, 16943, 17024,
    ],
  },
  RollupVault: {
    hash: "0x08351dc3781ed093b370a5648af3721059a1e8762dca89ee3ecfecf442dd3726",
    immutables: [
      853, 1333, 1908, 2356, 3406, 4153, 4454, 4600, 4718, 5273, 5736, 5988, 6260, 7052, 7416, 7564, 8072, 9019, 9394,
      9859, 10021, 10950, 11123, 11336, 11778, 12473, 13598, 13853, 14231, 14425, 14924, 15034, 15116, 17501,
    ],
  },
  CertificateSlashing: {
    hash: "0x674179e2e83c639effca5fc9d60088ac9c1c5786602d1d25cce86cb2400d82a0",
    immutables: [72, 160, 257, 506, 759, 953, 1252],
  },
  GameQuests: {
    hash: "0x39d0a622ece4b6a66c345dc3170820b7a3ac2527e7ce7d99d082a87489b33ce6",
    immutables: [
      249, 437, 514, 614, 1930, 2077, 2350, 2462, 2780, 3575, 3760, 4464, 5406, 5595, 5782, 5909, 7096, 7982, 8102,
      8429,
    ],
  },
  QSCFactory: {
    hash: "0x219f8d2025d9806419be7e685b254ab9ae4e5143404c11f0ac6427637e2bd175",
    immutables: [351, 577, 1757, 1841, 1932],
  },
  QSC: {
    hash: "0x15411c405041186c2359989853191fd2ca01dff2dcf0d8f9439dc0277d9f2651",
    immutables: [
      1709, 1768, 2722, 3767, 4975, 6656, 6733, 6785, 6960, 8253, 10267, 10309, 10351, 10432, 10472, 11688, 11731,
      11860,
    ],
  },
  Lockbox: {
    hash: "0x033ce93cdc932ae96f3dc296b9fea75575d7aad27d63d8f60de5056e7109edca",
    immutables: [985, 1313, 3062, 3449, 4379, 5070, 6207, 6395, 9199, 10701],
  },
  ItemLockbox: {
    hash: "0xf0812644194507e8e16bc390c279b951a403b07272e5b962d75602a92f711d8e",
    immutables: [642, 880, 1442, 1665, 1842, 2975, 3402, 3539, 4406, 5519, 6225, 6386, 6928],
  },
  BridgedItems: {
    hash: "0x92400608550d2fb7a0fd882d3dddd9073a06fa6f0526e29f1a7094d0d165ef24",
    immutables: [884, 3525, 3963, 5003, 6648],
  },
  World: {
    hash: "0x956da0440d97fcde38aca3b9638d281a9070405292b682513fb12850ed06ddfe",
    immutables: [
      351, 430, 469, 676, 715, 910, 947, 994, 1947, 2063, 2099, 2156, 2201, 2558, 2626, 3042, 3481, 3598, 3739, 3818,
      3864, 4204, 4476, 4579, 4653,
    ],
  },
  Files: {
    hash: "0xe83126e7636dcf38a6a3c2ce7c51d03845cd2e5929d887a22dab92740caf8621",
    immutables: [464, 570, 723, 965, 1134, 1169, 1442, 1478, 1843, 1990, 2025, 2216],
  },
  Mutual: {
    hash: "0xc37ab5db0f242ee2bd26354d92537959530d9e59f3b8d4a6939bb1710761846e",
    immutables: [],
  },
  Names: {
    hash: "0x8e27d4576393bd01d80730200726805b385819ddbc7a2468599c5ec88072c9e4",
    immutables: [664, 991, 2442, 2491, 2529, 3267, 3302, 5363, 5411, 6680, 6722, 6764, 6845, 6885],
  },
  SavingsModule: {
    hash: "0x0d06de5db1c113dcddf979a44a2f5d2d27dd0c6efe939d4023a7f7c1df38fad1",
    immutables: [],
  },
  Polls: {
    hash: "0x6fe355f61b570412309a9dc1628215afb344379f0e3774d74b60aa7dba4a77cb",
    immutables: [168, 481, 4224, 4327, 5792, 5840, 7503, 7545, 7587, 7668, 7708],
  },
  VestingFactory: {
    hash: "0x2150128ba0e7fb4a009f593771ad240141105aaa7f271c7925517959a50a651c",
    immutables: [],
  },
  StakeGovernor: {
    hash: "0x51ab8fea858e9c8dbd0b831165d83f3fbb413de4a36172f6834decaa2e5af6f6",
    immutables: [
      914, 1427, 2127, 2631, 2679, 2896, 2947, 3194, 3243, 4745, 5354, 5401, 5448, 5492, 5536, 6170, 6625, 6878, 7401,
      7666, 7884, 8556, 9515, 9835, 10064, 10280, 10413, 11249, 11691, 11739, 12559, 12702, 12954, 13382, 14146, 14736,
      14815, 15590, 15632, 15674, 15755, 15795, 16634, 16694, 16758, 17025, 17076,
    ],
  },
  ConsumptionMining: {
    hash: "0x7d70bf80681580b4cd36340989ec7fee79f2c5e3deca554a99e4f94f2a03d4d1",
    immutables: [324, 477, 776, 1662, 2989, 3464, 3541],
  },
  Distributions: {
    hash: "0xd12a429a526e208fc046859fb42e75c83c044c203d0605c6267577e1f3b12af7",
    immutables: [72, 236, 491, 811],
  },
  Echo: {
    hash: "0x4b7a7dcc5a0d85cb80dc7cb1600375685348339aec8a4b99da199ca6a2aefa2e",
    immutables: [134, 208],
  },
};
