package dev.paxoskv.node.data.recovery;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the calls of an interface, and of the interfaces of the same package that its methods return. */
record RecordedCalls(Object target, List<String> calls) implements InvocationHandler {

    /** Returns an object that forwards all calls to the target, and adds them to the list. */
    static <T> T of(Class<T> type, T target, List<String> calls) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new RecordedCalls(target, calls)));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        calls.add(method.getDeclaringClass().getSimpleName() + "." + method.getName());
        try {
            Object result = method.invoke(target, arguments);
            return result == null ? null : recorded(method.getReturnType(), result);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private <T> Object recorded(Class<T> type, Object result) {
        boolean samePackage = type.isInterface() && type.getPackageName().endsWith(".storage");
        return samePackage ? of(type, type.cast(result), calls) : result;
    }
}
