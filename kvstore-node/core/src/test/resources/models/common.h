/* A set of up to five members is a bit mask. */
#define ONLY(n) (1 << (n))
#define HAS(set, n) (((set) >> (n)) & 1)
#define SIZE(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) + HAS(set, 3) + HAS(set, 4))
#define IS_MAJORITY(set, voters) (2 * SIZE((set) & (voters)) > SIZE(voters))

#define MIN(a, b) ((a) < (b) -> (a) : (b))
#define MAX(a, b) ((a) > (b) -> (a) : (b))

/* Promela's own "if" blocks unless it has an "else". */
#define when(condition) if :: else -> skip :: (condition) ->

/* A model declares its defects as an mtype, and "spin -DDEFECT=name" plants one. */
#ifndef DEFECT
#define DEFECT 0
#endif
#define PLANTED(defect) (DEFECT == defect)

/* A property is a variable, so that Spin prints its name when it fails. */
#define check(property, condition) property = (condition); assert(property)
