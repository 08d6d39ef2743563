package org.acme;

import java.io.IOException;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/** Reads the starter's configurations, as Spring does before it judges their conditions. */
public final class Configurations {

  private Configurations() {}

  public static void main(String[] arguments) throws IOException {
    MetadataReaderFactory files = MetadataReaderFactory.create(ClassLoader.getSystemClassLoader());
    String root = "io.election.spring.ElectionAutoConfiguration";
    for (String member : files.getMetadataReader(root).getClassMetadata().getMemberClassNames()) {
      System.out.println(files.getMetadataReader(member).getClassMetadata().getClassName());
    }
  }
}
