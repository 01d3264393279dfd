package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** When the operator creates backups, and how long it keeps them. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.retention) || has(self.template.deletionPolicy)",
        message = "with retention, template.deletionPolicy is required: Delete or Retain")
public record PaxosKVBackupScheduleSpec(
        @JsonPropertyDescription(
                "The schedule in cron format: minute, hour, day of the month, month, day of the week. For "
                        + "example, 0 2 * * * means every night at two. A backup does not start while another one "
                        + "runs. Of several missed backups, only the latest is made.")
        @Required
        @Size(max = 100) @Pattern("^[^\\s]+( +[^\\s]+){4}$") @PrinterColumn(name = "Schedule")
        String schedule,

        @JsonPropertyDescription("The time zone of the schedule, for example Europe/Berlin. The default is UTC. When "
                + "clocks change, a skipped hour has no backup, and a repeated hour may have two.")
        @Size(min = 1, max = 64) @Nullable String timeZone,

        @JsonPropertyDescription("Stops the schedule. Old backups are still deleted.")
        @Default("false")
        @PrinterColumn(name = "Suspended")
        @Nullable Boolean suspend,

        @JsonPropertyDescription("How late a backup may start, for example 2h. Later ones are skipped. By default, a "
                + "missed backup starts as soon as possible.")
        @Pattern(Formats.DURATION) @Nullable String startingDeadline,

        @JsonPropertyDescription("The template of the backups.") @Required
        PaxosKVBackupSpec template,

        @JsonPropertyDescription("Which backups are kept. The default is all.") @Nullable BackupRetentionSpec retention,

        @JsonPropertyDescription("How many failed backups are kept. The default is 3.") @Min(0) @Max(100) @Nullable Integer failedHistory) {}
