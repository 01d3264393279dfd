package dev.paxoskv.operator.api.v1alpha1;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.SchemaSwap;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** A schedule of backups for a cluster, with a retention policy. */
@Group("paxoskv.dev")
@Version("v1alpha1")
@Kind("PaxosKVBackupSchedule")
@Plural("paxoskvbackupschedules")
@Singular("paxoskvbackupschedule")
@ShortNames("pkvbs")
@ValidationRule(
        value = "size(self.metadata.name) <= 39",
        message = "the name must have at most 39 characters: it is part of the names of backups")
@ValidationRule(
        value = "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
        message = "the name must have only lower-case letters, digits and '-'")
@AdditionalPrinterColumn(
        name = "Healthy",
        jsonPath = ".status.conditions[?(@.type==\"Healthy\")].status",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Succeeded",
        jsonPath = ".status.lastSuccessfulTime",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "Next",
        jsonPath = ".status.nextScheduleTime",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@SchemaSwap(
        originalType = PaxosKVBackupSchedule.class,
        fieldName = "spec",
        targetType = PaxosKVBackupScheduleSpec.class)
@SchemaSwap(
        originalType = PaxosKVBackupSchedule.class,
        fieldName = "status",
        targetType = PaxosKVBackupScheduleStatus.class)
public final class PaxosKVBackupSchedule
        extends TolerantResource<PaxosKVBackupScheduleSpec, PaxosKVBackupScheduleStatus> implements Namespaced {

    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable PaxosKVBackupScheduleSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable PaxosKVBackupScheduleStatus initStatus() {
        return null;
    }
}
