package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.ReadView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rest of a revert whose plan is a comparison of two revisions. Unlike a plan in a file, it is small enough for a
 * client to carry between requests, but needs the history to keep both revisions.
 *
 * @param plan the remaining keys of this pass; the newer revision is the state that the user has seen
 * @param includeLeased whether keys that had or have a lease are reverted too
 */
public record PagedRevert(Comparison plan, Pass pass, boolean includeLeased, Gathered gathered) {

    /** A revert passes over its keys up to three times. */
    public enum Pass {
        /** The first one writes all steps at its end, in one transaction. It is given up once they do not fit. */
        GATHER,
        /** After that transaction: reports the keys that were skipped or kept. */
        REPORT,
        /** Of a larger plan: the steps that free space. */
        FREE,
        /** Then those that {@linkplain Step#grows grow}. */
        GROW
    }

    /** Begins a revert, or its preview. */
    public static PagedRevert of(Comparison plan, boolean includeLeased) {
        return new PagedRevert(plan, Pass.GATHER, includeLeased, Gathered.NOTHING);
    }

    /** Counts the steps of a page for a preview, and moves on to the next page if there is one. */
    public PagedRevert previewed(Comparison.Page page) {
        Comparison rest = Objects.requireNonNullElse(page.rest(), plan);
        PlanSize size = gathered.sizeWith(steps(page.differences()));
        return isAtomic() && size.isOneTransaction()
                ? new PagedRevert(rest, pass, includeLeased, new Gathered(size, List.of(), false))
                : new PagedRevert(rest, Pass.FREE, includeLeased, Gathered.NOTHING);
    }

    /** Whether the steps so far are known to fit one transaction. */
    public boolean isAtomic() {
        return pass == Pass.GATHER;
    }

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
     * Executes the steps of one page. The last page of a pass is followed by the first one of the next, so a
     * small revert has one part.
     *
     * <p>A failure is thrown only if no key was reverted. Otherwise the part ends early, and the next one starts with the
     * step that failed. So an error never hides writes that are known to have happened.
     *
     * @param limit the size of a {@linkplain Comparison#page page}
     */
    public Result next(Supplier<History> history, int limit, Batches.Store store) {
        Part part = new Part(this);
        try {
            do {
                part.run(history.get(), limit, store);
            } while (part.rest != null && part.rest.pass != part.current.pass);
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

    private List<Difference> written(List<Difference> differences) {
        return differences.stream().filter(each -> !skips(each)).toList();
    }

    private List<Step> steps(List<Difference> differences) {
        return written(differences).stream().map(Difference::undo).toList();
    }

    /** Returns the gathered steps and these in the order of execution; null if a cursor has lied about their size. */
    private @Nullable List<Step> wholePlan(List<Step> last, History history) {
        List<Step> all = new ArrayList<>();
        KeyWindow marked = gathered.keys(plan, history);
        if (marked.next() != null) {
            return null;
        }
        for (Map.Entry<byte[], Trail> each : marked.trails().entrySet()) {
            Difference difference = each.getValue().difference(each.getKey(), plan, history);
            all.addAll(steps(difference == null ? List.of() : List.of(difference)));
            if (!Gathered.NOTHING.sizeWith(all).isOneTransaction()) {
                return null;
            }
        }
        all.addAll(last);
        all.sort(Comparator.comparing(Step::grows));
        return all;
    }

    private boolean isDue(Difference difference) {
        return pass == Pass.REPORT ? skips(difference) : difference.undo().grows() == (pass == Pass.GROW);
    }

    private PagedRevert from(byte[] key) {
        return new PagedRevert(plan.from(key), pass, includeLeased, gathered);
    }

    private PagedRevert begin(Pass next) {
        return new PagedRevert(
                Comparison.of(plan.older(), plan.newer(), plan.selection()), next, includeLeased, Gathered.NOTHING);
    }

    private @Nullable PagedRevert after(Comparison.Page page) {
        if (page.rest() != null) {
            return from(page.rest().start());
        }
        return pass == Pass.FREE ? begin(Pass.GROW) : null;
    }

    /** Keeps the counts and the rest in step, so that they are true whenever a request of the store fails. */
    private static final class Part implements Batches.Listener {
        private final List<Left> left = new ArrayList<>();
        private int reverted;
        private int skipped;
        private @Nullable PagedRevert rest;

        private PagedRevert current;
        private List<Difference> due = List.of();
        /** The index in {@link #due} of the first difference without an outcome. */
        private int done;

        Part(PagedRevert start) {
            current = start;
            rest = start;
        }

        void run(History history, int limit, Batches.Store store) {
            current = Objects.requireNonNull(rest);
            Batches batches = new Batches(store, this);
            if (current.pass == Pass.GATHER) {
                rest = gather(history, limit, batches);
                return;
            }
            Comparison.Page page = current.plan.page(history, limit);
            due = page.differences().stream().filter(current::isDue).toList();
            done = 0;
            advance(0);
            current.steps(due).forEach(batches::add);
            batches.flush();
            rest = current.after(page);
        }

        /** Returns what follows this page. */
        private @Nullable PagedRevert gather(History history, int limit, Batches batches) {
            Gathered all;
            List<Step> whole;
            try (ReadView.Hold _ = history.view().hold()) {
                Comparison.Page page = current.plan.page(history, limit);
                List<Step> steps = current.steps(page.differences());
                if (!current.gathered.sizeWith(steps).isOneTransaction()) {
                    return current.begin(Pass.FREE);
                }
                all = current.gathered.plus(
                        current.written(page.differences()),
                        steps.size() < page.differences().size());
                if (page.rest() != null) {
                    return new PagedRevert(page.rest(), Pass.GATHER, current.includeLeased, all);
                }
                whole = current.wholePlan(steps, history);
            }
            if (whole == null || !batches.writeAtOnce(whole)) {
                return current.begin(Pass.FREE);
            }
            return all.hasOthers() ? current.begin(Pass.REPORT) : null;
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
                if (due.get(done).isErased()) {
                    left.add(new Left(due.get(done).key(), Batches.Reason.ERASED));
                } else if (due.get(done).superseded()) {
                    left.add(new Left(due.get(done).key(), Batches.Reason.CHANGED));
                } else if (current.skips(due.get(done))) {
                    skipped++;
                } else if (open-- == 0) {
                    rest = current.from(due.get(done).key());
                    return;
                }
            }
        }
    }
}
