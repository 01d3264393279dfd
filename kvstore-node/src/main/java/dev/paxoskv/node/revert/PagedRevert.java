package dev.paxoskv.node.revert;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rest of a revert whose plan is a comparison of two revisions. Unlike a {@link PlanFile}, it is small enough for a
 * client to carry between requests, but needs the store to keep both revisions.
 *
 * <p>It passes over the prefix twice: first for the steps that free space, then for those that {@linkplain Step#grows
 * grow}.
 *
 * @param plan the remaining keys of this pass; the newer revision is the state that the user has seen
 * @param growing whether this is the second pass
 * @param includeLeased whether keys that had or have a lease are reverted too
 */
public record PagedRevert(Comparison plan, boolean growing, boolean includeLeased) {

    /** A key that was left alone. */
    public record Left(byte[] key, Batches.Reason reason) {}

    /**
     * The outcome of a part.
     *
     * @param skipped the number of keys that were skipped for their lease
     * @param rest null after the last part
     */
    public record Result(
            int reverted,
            int skipped,
            List<Left> left,
            @Nullable PagedRevert rest) {}

    /**
     * Executes the steps of one page. The last page of the first pass is followed by the first one of the second, so a
     * small revert has one part.
     *
     * <p>A failure is thrown only if no key was reverted. Otherwise the part ends early, and the next one starts with the
     * step that failed. So an error never hides writes that are known to have happened.
     */
    public Result next(Function<Comparison, Comparison.Page> pages, Batches.Store store) {
        Part part = new Part(this);
        try {
            part.run(pages, store);
            if (!growing && part.rest != null && part.rest.growing) {
                part.run(pages, store);
            }
        } catch (RuntimeException failure) {
            if (part.reverted == 0) {
                throw failure;
            }
        }
        return new Result(part.reverted, part.skipped, part.left, part.rest);
    }

    private boolean skips(Difference difference) {
        return !difference.action(includeLeased).writes();
    }

    private PagedRevert from(byte[] key) {
        return new PagedRevert(plan.from(key), growing, includeLeased);
    }

    private @Nullable PagedRevert after(Comparison.Page page) {
        if (page.rest() != null) {
            return from(page.rest().start());
        }
        return growing
                ? null
                : new PagedRevert(Comparison.of(plan.older(), plan.newer(), plan.selection()), true, includeLeased);
    }

    /** Keeps the counts and the rest in step, so that they are true whenever a request of the store fails. */
    private static final class Part implements Batches.Listener {
        private final List<Left> left = new ArrayList<>();
        private int reverted;
        private int skipped;
        private @Nullable PagedRevert rest;

        private PagedRevert pass;
        private List<Difference> due = List.of();
        /** The index in {@link #due} of the first difference without an outcome. */
        private int done;

        Part(PagedRevert start) {
            pass = start;
            rest = start;
        }

        void run(Function<Comparison, Comparison.Page> pages, Batches.Store store) {
            pass = Objects.requireNonNull(rest);
            Comparison.Page page = pages.apply(pass.plan);
            due = page.differences().stream()
                    .filter(difference -> difference.undo().grows() == pass.growing)
                    .toList();
            done = 0;
            advance(0);
            Batches batches = new Batches(store, this);
            due.stream().filter(each -> !pass.skips(each)).forEach(each -> batches.add(each.undo()));
            batches.flush();
            rest = pass.after(page);
        }

        @Override
        public void reverted(int keys) {
            reverted += keys;
            advance(keys);
        }

        @Override
        public void left(byte[] key, Batches.Reason reason) {
            left.add(new Left(key, reason));
            advance(1);
        }

        /** Passes this number of steps, and the skipped keys around them. */
        private void advance(int steps) {
            for (int open = steps; done < due.size(); done++) {
                if (due.get(done).superseded()) {
                    left.add(new Left(due.get(done).key(), Batches.Reason.CHANGED));
                } else if (pass.skips(due.get(done))) {
                    skipped++;
                } else if (open-- == 0) {
                    rest = pass.from(due.get(done).key());
                    return;
                }
            }
        }
    }
}
